import { Box } from 'ink'
import type { ReactNode } from 'react'
import type { Area } from '../components/area.ts'
import { BORDER_ROWS } from '../components/area.ts'
import { useDashboardState, useGlyphs, useTypesetter, useWidth } from '../components/contexts.ts'
import { Line } from '../components/line.tsx'
import { Panel } from '../components/panel.tsx'
import { formatPosition } from '../components/table/list-size.ts'
import { span } from '../components/text/row.ts'
import { KEY, QUIET, STRONG, titleLook } from '../components/theme/theme.ts'
import { signSpan } from '../features/history/past-bar.tsx'
import { type HelpLine, helpSearch, listHelpLines } from '../input/help-lines.ts'

/** Every key and command, and what it does. */
export function Help({ body }: { readonly body: Area }): ReactNode {
  const state = useDashboardState()
  const { measure } = useTypesetter()
  const search = helpSearch(state)
  const lines = listHelpLines(state)
  const height = body.height - BORDER_ROWS
  const first = Math.min(state.ui.navigation.helpOffset, Math.max(0, lines.length - height))
  const visible = lines.slice(first, first + height)
  const keysWidth = Math.max(...lines.map(line => ('keys' in line ? measure(line.keys) : 0)))
  const title = [
    span('Help', titleLook(true)),
    search === '' ? span('  Esc closes', QUIET) : span(` </${search}>`, KEY),
  ]
  const position = formatPosition({ first, end: first + visible.length }, lines.length)
  return (
    <Panel {...body} title={title} position={position} isFocused>
      {lines.length === 0 && <Line>{`No key or command matches "${search}". Esc clears the search.`}</Line>}
      {visible.map((line, index) => (
        <Entry key={index} line={line} keysWidth={keysWidth} />
      ))}
    </Panel>
  )
}

function Entry({ line, keysWidth }: { readonly line: HelpLine; readonly keysWidth: number }): ReactNode {
  const glyphs = useGlyphs()
  const textWidth = useWidth() - keysWidth - 2 * GAP
  if ('title' in line) return <Line look={STRONG}>{line.title}</Line>
  return (
    <Box paddingLeft={GAP} columnGap={GAP}>
      <Box width={keysWidth} flexShrink={0}>
        <Line>{['sign' in line ? signSpan(line.sign, glyphs) : span(line.keys, KEY)]}</Line>
      </Box>
      <Line width={textWidth}>{line.text}</Line>
    </Box>
  )
}

const GAP = 2
