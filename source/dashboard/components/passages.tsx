import { Box } from 'ink'
import type { ReactNode } from 'react'
import { useLooks, useWidth } from './contexts.ts'
import { Line, Lines } from './line.tsx'
import { commandRows, cutRows } from './text/command-rows.ts'
import { countRows, type Passage, type Prose, wrapProse } from './text/passage.ts'

/** Wrapped text. Ink's own wrapping would begin lines with the blank between two words. */
export function Paragraph({ children, ...style }: Omit<Prose, 'text'> & { readonly children: string }): ReactNode {
  const { look, sign = '', signLook = look } = style
  const lines = wrapProse({ ...style, text: children }, useWidth(), useLooks())
  return (
    <Box flexShrink={0}>
      {sign !== '' && <Line look={signLook}>{sign}</Line>}
      <Box flexDirection="column">
        {lines.map((line, index) => (
          <Line key={index} look={look}>
            {line}
          </Line>
        ))}
      </Box>
    </Box>
  )
}

/** A shell command that can be selected as a block and pasted. If it needs more than `maxRows`, a note replaces it. */
export function Command(props: { readonly children: string; readonly maxRows?: number }): ReactNode {
  const { children, maxRows = Number.POSITIVE_INFINITY } = props
  return (
    <Box flexDirection="column" flexShrink={0}>
      <Lines rows={cutRows(commandRows(children, useWidth(), useLooks()), maxRows)} />
    </Box>
  )
}

type PassagesProps = {
  readonly passages: readonly Passage[]
  /** A command that reaches beyond this height is not shown, because a part of it is a different command. */
  readonly maxRows?: number
}

/** Paragraphs and commands, one below the other. */
export function Passages({ passages, maxRows = Number.POSITIVE_INFINITY }: PassagesProps): ReactNode {
  const visible = useVisiblePassages(passages, 0, maxRows)
  return visible.map(({ passage, index, top }) => <PassageView key={index} passage={passage} maxRows={maxRows - top} />)
}

type ScrolledProps = { readonly passages: readonly Passage[]; readonly firstRow: number; readonly height: number }

/** Some rows of a long text. */
export function ScrolledPassages({ passages, firstRow, height }: ScrolledProps): ReactNode {
  const visible = useVisiblePassages(passages, firstRow, firstRow + height)
  const hiddenRows = firstRow - (visible[0]?.top ?? 0)
  return (
    <Box flexDirection="column" flexShrink={0} height={height} overflowY="hidden" contentOffsetY={hiddenRows}>
      {visible.map(({ passage, index }) => (
        <PassageView key={index} passage={passage} maxRows={Number.POSITIVE_INFINITY} />
      ))}
    </Box>
  )
}

function PassageView({ passage, maxRows }: { readonly passage: Passage; readonly maxRows: number }): ReactNode {
  if ('command' in passage) return <Command maxRows={maxRows}>{passage.command}</Command>
  const { text, ...style } = passage
  return <Paragraph {...style}>{text}</Paragraph>
}

type PlacedPassage = { readonly passage: Passage; readonly index: number; readonly top: number }

/** The passages with a row from `first` up to, but not including, `end`. */
function useVisiblePassages(passages: readonly Passage[], first: number, end: number): readonly PlacedPassage[] {
  const [width, looks] = [useWidth(), useLooks()]
  const visible: PlacedPassage[] = []
  let top = 0
  for (const [index, passage] of passages.entries()) {
    if (top >= end) break
    const bottom = top + countRows([passage], width, looks)
    if (bottom > first) visible.push({ passage, index, top })
    top = bottom
  }
  return visible
}
