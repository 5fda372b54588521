import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { render } from 'ink-testing-library'
import stringWidth from 'string-width'
import { PaletteContext } from '../../../source/dashboard/components/contexts.ts'
import { Line, Lines } from '../../../source/dashboard/components/line.tsx'
import { readCells } from '../../../source/dashboard/terminal/styled-cells.ts'
import { span } from '../../../source/text/row.ts'
import { DANGER, QUIET } from '../../../source/text/theme/theme.ts'
import { seeded } from '../../helpers/properties.ts'
import { renderLines } from '../../helpers/rendering/render-component.tsx'
import { hostileText } from '../../helpers/texts/hostile-text.ts'

for (const isTableRow of [false, true]) {
  const kind = isTableRow ? 'a row of a table' : 'a line'

  test(`${kind} shows control characters instead of sending them`, () => {
    const line = <Line isTableRow={isTableRow}>{'a\u001b]0;x\u0007\nb\u202e'}</Line>
    assert.deepEqual(renderLines(line), ['a␛]0;x␇␊b\\u202e'])
  })

  test(`${kind} has one row, its width at most, and no escape sequence of its text`, async () => {
    const check = (texts: string[]) => {
      const [line = '', ...more] = renderLines(<Line isTableRow={isTableRow}>{texts.map(text => span(text))}</Line>)
      assert.deepEqual(more, [])
      assert.doesNotMatch(line, /\p{Cc}/u)
      assert.ok(stringWidth(line) <= 70)
    }
    await fc.assert(fc.property(fc.array(hostileText, { maxLength: 3 }), check), seeded(40))
  })

  test(`${kind} is cut with a sign that the terminal has`, () => {
    const line = (
      <Line isTableRow={isTableRow} width={5}>
        registry
      </Line>
    )
    assert.deepEqual(renderLines(line), ['regi…'])
    assert.deepEqual(renderLines(line, { isAscii: true }), ['regi~'])
    assert.deepEqual(renderLines(<Line isTableRow={isTableRow}>registry</Line>, { columns: 4 }), ['reg…'])
  })

  test(`${kind} has the colours of the theme for the terminal of the frame`, () => {
    const line = <Line isTableRow={isTableRow}>{[span('a', DANGER), span('b', QUIET)]}</Line>
    const stylesAt = depth => readCells(renderLines(line, { depth })[0] ?? '').styles
    assert.deepEqual(stylesAt(256), ['1;38;5;202', '38;5;246'])
    assert.deepEqual(stylesAt(16), ['1;91', '2'])
    assert.deepEqual(stylesAt(1), ['', ''])
  })
}

test('a faded line of a log loses its own colours', () => {
  const line = (
    <PaletteContext value={{ theme: 'safe', depth: 16, isFaded: true }}>
      <Line isTableRow width={5} look={{ ownColours: '31' }}>
        error
      </Line>
    </PaletteContext>
  )
  assert.deepEqual(renderLines(line), ['\u001b[2merror\u001b[22m'])
})

test('an empty row keeps its place', () => {
  assert.deepEqual(renderLines(<Lines rows={[[span('a')], [], [span('')], [span('b')]]} />), ['a', '', '', 'b'])
})

test('a line is drawn again after any change of its props', () => {
  const steps = [
    [<Line key="a">abc</Line>, 'abc'],
    [<Line key="a">abd</Line>, 'abd'],
    [
      <Line key="a" width={2}>
        abd
      </Line>,
      'a…',
    ],
    [<Line key="a">abd</Line>, 'abd'],
    [<Line key="a">{[span('abd'), span('e')]}</Line>, 'abde'],
    [<Line key="a">abd</Line>, 'abd'],
    [
      <Line key="a" look={{ role: 'quiet' }}>
        abd
      </Line>,
      '\u001b[2mabd\u001b[22m',
    ],
    [<Line key="a">abd</Line>, 'abd'],
    [
      <Line key="a" look={{ bold: true }}>
        abd
      </Line>,
      '\u001b[1mabd\u001b[22m',
    ],
    [<Line key="a">abd</Line>, 'abd'],
    [
      <Line key="a" look={{ inverse: true }}>
        abd
      </Line>,
      '\u001b[7mabd\u001b[27m',
    ],
    [
      <Line key="a" isTableRow>
        abd
      </Line>,
      'abd',
    ],
    [
      <Line key="a" isTableRow look={{ ownColours: '31' }}>
        abd
      </Line>,
      '\u001b[31mabd\u001b[39m',
    ],
  ] as const
  const palette = { theme: 'safe', depth: 16 } as const
  const { rerender, lastFrame, unmount } = render(<PaletteContext value={palette} />)
  for (const [line, shown] of steps) {
    rerender(<PaletteContext value={palette}>{line}</PaletteContext>)
    assert.equal(lastFrame(), shown)
  }
  unmount()
})
