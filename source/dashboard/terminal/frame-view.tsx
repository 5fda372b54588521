import { Box, Text } from 'ink'
import { memo } from 'react'
import type { Frame } from '../draw-dashboard.ts'

/** A frame as Ink's elements. Most lines are the same as in the last frame, and Ink skips them. */
export function FrameView({ frame }: { readonly frame: Frame }) {
  return (
    <Box flexDirection="column">
      {frame.map((text, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: lines have no identity besides their position.
        <Line key={index} text={text} />
      ))}
    </Box>
  )
}

const Line = memo(function Line({ text }: { readonly text: string }) {
  return <Text wrap="truncate">{text}</Text>
})
