import type { Cast, CastEvent } from '../../../source/demo/cast/cast.ts'

export function castOf(events: readonly CastEvent[], size: Partial<Pick<Cast, 'columns' | 'rows'>> = {}): Cast {
  return { columns: 40, rows: 4, title: 'a demo', ...size, events }
}

export const output = (at: number, data: string): CastEvent => ({ at, kind: 'output', data })

/**
 * Everything that a recording of a terminal may contain: characters of all widths and directions, styles, box-drawing
 * characters, markup, a resize, and a marker with a name.
 */
export function oddCast(): Cast {
  const first = [
    'plain \u001b[1mbold\u001b[0m \u001b[2mdim\u001b[0m \u001b[3mitalic\u001b[0m \u001b[4munder lined\u001b[0m \u001b[7minverse\u001b[0m',
    '\u001b[31mred \u001b[38;5;208morange \u001b[38;2;10;20;30mnearly black\u001b[0m \u001b[44;1mon blue\u001b[0m',
    '服务 データ 한국어 | 🚀 | e\u0301 | שלום عربى |',
    '</text><script>alert("&amp;")</script>',
    '┏━ title ━┓ ┌─┬─┐ ● ▲ ○ ▕██▒▒░░▏ ⠁⣿',
    'n › m · a…b × √ ≥ ← ↑ → ↓ “quoted” é',
    // Not there at the end: how wide it is depends on the terminal.
    `👩‍🚀 ${'0123456789'.repeat(6)}`,
  ]
  return castOf(
    [
      output(0, `\u001b[?25l\u001b[H\u001b[2J${first.join('\r\n')}`),
      { at: 500, kind: 'marker', label: 'node1 became <unreachable>' },
      output(1000, '\u001b[1;1H\u001b[K\u001b[33mchanged 世界\u001b[0m'),
      { at: 2000, kind: 'resize', columns: 80, rows: 10 },
      output(2100, '\u001b[10;74Hcorner'),
      output(3000, '\u001b[2;1H\u001b[7m a row that is chosen \u001b[0m\u001b[7;1H\u001b[K'),
    ],
    { columns: 70, rows: 8 },
  )
}
