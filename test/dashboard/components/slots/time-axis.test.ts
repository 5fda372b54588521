import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import { axisRow } from '../../../../source/dashboard/components/slots/time-axis.ts'
import { span, textOfRow } from '../../../../source/text/row.ts'
import { GLYPHS } from '../../../../source/text/theme/glyphs.ts'
import { NOW } from '../../../helpers/builders/api.ts'

/** Draws 45 cells that end at 12:00. */
const draw = (cellMs: number, now = NOW - 1, glyphs = GLYPHS.unicode) =>
  textOfRow(
    axisRow(
      { cells: 45, cellMs, endsAt: NOW, ...(now > NOW && { isPast: true }) },
      {
        now,
        glyphs,
        formatTime: at => new Date(at).toISOString().slice(11, 19),
        formatDay: at => new Date(at).toISOString().slice(0, 10),
        line: span(glyphs.border.bottom),
      },
    ),
  )

test('the axis has round times, in seconds, minutes or days', () => {
  assert.equal(draw(SECOND_MS), '┴11:59:15 ─────┴11:59:30 ─────┴11:59:45 ─ now ')
  assert.equal(draw(MINUTE_MS), '┴11:15 ────────┴11:30 ────────┴11:45 ──── now ')
  assert.equal(draw(1.5 * HOUR_MS), '─────┴2026-11-19 ────┴2026-11-20 ──────── now ')
})

test('dots stand before "now" if the scale ends in the past, and a time gives way to them', () => {
  assert.equal(draw(SECOND_MS, NOW + 8 * SECOND_MS), '┴11:59:15 ─────┴11:59:30 ──────────── ··· now ')
})

test('the times of other days have their date', () => {
  assert.equal(draw(24 * MINUTE_MS), '┴11-20 18:00 ──┴00:00 ────────┴06:00 ──── now ')
  assert.equal(draw(MINUTE_MS, NOW + 48 * HOUR_MS), '┴11-21 11:15 ──┴11-21 11:30 ───────── ··· now ')
})

test('the axis can be drawn in ASCII', () => {
  assert.equal(draw(MINUTE_MS, NOW + HOUR_MS, GLYPHS.ascii), '+11:15 --------+11:30 --------+11:45  ... now ')
})
