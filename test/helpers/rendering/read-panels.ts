import assert from 'node:assert/strict'

/** `heading`, `caption`: the texts in the upper and the lower border. `place`: `column,row widthxheight`. */
export type ShownPanel = {
  readonly heading: string
  readonly caption: string
  readonly rows: readonly string[]
  readonly place: string
}

/** Finds the panels of a frame by their corners. Each character must take one cell. `title`: leaves out the others. */
export function readPanels(frame: string, title = ''): readonly ShownPanel[] {
  const lines = frame.split('\n')
  return lines.flatMap((line, top) =>
    [...line.matchAll(/[┌┏][^┌┏┐┓]*[┐┓]/g)]
      .filter(([border]) => readBorder(border.slice(1)).startsWith(title))
      .map(({ 0: { length }, index: left }) => {
        const bottom = lines.findIndex((other, row) => row > top && /[└┗]/.test(other.charAt(left)))
        assert.ok(bottom > top, `The panel at ${left},${top} has no lower border:\n${frame}`)
        const inside = lines.slice(top, bottom + 1).map(text => text.slice(left + 2, left + length - 2))
        return {
          heading: readBorder(inside[0]),
          caption: readBorder(inside.at(-1)),
          rows: inside.slice(1, -1),
          place: `${left},${top} ${length}x${inside.length}`,
        }
      }),
  )
}

export function readPanel(frame: string, title: string): ShownPanel {
  const panel = readPanels(frame, title)[0]
  assert.ok(panel, `There is no panel ${title}:\n${frame}`)
  return panel
}

/** The rows of a panel that have text, with one blank between the cells. */
export const readRows = (frame: string, title: string): readonly string[] =>
  readPanel(frame, title).rows.map(squeeze).filter(Boolean)

/** Without the arrows that lead to the panel. */
const readBorder = (text = ''): string => squeeze(text.replace(/[─━]/g, ' ')).replace(/^[←→]+ /, '')

const squeeze = (text: string): string => text.replace(/ +/g, ' ').trim()
