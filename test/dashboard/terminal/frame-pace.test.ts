import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { FrameLimits } from '../../../source/dashboard/options.ts'
import { paceFrames } from '../../../source/dashboard/terminal/frame-pace.ts'
import { HeldClock } from '../../helpers/held-clock.ts'

/** Draws frames of a fixed size, and records their times in milliseconds. */
function startDrawing(limits: Partial<FrameLimits>, bytesPerFrame = 0) {
  const clock = new HeldClock()
  const output = { bytesWritten: 5000, writableNeedDrain: false }
  const drawnAt: number[] = []
  const pace = paceFrames({
    clock,
    limits: { minGapMs: 0, bytesPerSecond: null, ...limits },
    output,
    draw: () => {
      drawnAt.push(clock.now())
      output.bytesWritten += bytesPerFrame
    },
  })
  /** Requests a frame every 10 ms, as a busy log does. */
  const requestFrames = (ms: number) => {
    for (let passed = 0; passed < ms; passed += 10) {
      pace.requestFrame(40)
      clock.advance(10)
    }
  }
  return { clock, output, drawnAt, pace, requestFrames }
}

test('the result of a key is drawn at once, together with pending changes', () => {
  const { clock, drawnAt, pace } = startDrawing({ minGapMs: 100, bytesPerSecond: 10 }, 1000)
  pace.requestFrame(0)
  pace.requestFrame(40)
  clock.advance(10)
  pace.requestFrame(0)
  clock.advance(99_000)
  assert.deepEqual(drawnAt, [0, 10])
})

test('other changes are drawn together, after the shortest of their delays', () => {
  const { clock, drawnAt, pace } = startDrawing({})
  pace.requestFrame(250)
  clock.advance(20)
  pace.requestFrame(40)
  clock.advance(30)
  pace.requestFrame(40)
  clock.advance(1000)
  assert.deepEqual(drawnAt, [60])
})

describe('over SSH', () => {
  test('at most ten frames a second are drawn', () => {
    const { drawnAt, requestFrames } = startDrawing({ minGapMs: 100 })
    requestFrames(1000)
    assert.deepEqual(drawnAt, [40, 140, 240, 340, 440, 540, 640, 740, 840, 940])
  })

  test('the next frame also waits after the result of a key', () => {
    const { clock, drawnAt, pace } = startDrawing({ minGapMs: 100 })
    pace.requestFrame(40)
    clock.advance(30)
    pace.requestFrame(0)
    pace.requestFrame(40)
    clock.advance(1000)
    assert.deepEqual(drawnAt, [30, 130])
  })
})

describe('with a limit of bytes per second', () => {
  test('frames without a key stay within the limit', () => {
    const { output, drawnAt, requestFrames } = startDrawing({ bytesPerSecond: 500 }, 900)
    const before = output.bytesWritten
    requestFrames(60_000)
    const bytesPerSecond = (output.bytesWritten - before) / 60
    assert.ok(bytesPerSecond > 480 && bytesPerSecond < 530, `${bytesPerSecond} bytes a second`)
    assert.ok(drawnAt.length > 30)
  })

  test('the result of a key may exceed the limit, and delays other frames', () => {
    const { clock, drawnAt, pace } = startDrawing({ bytesPerSecond: 100 }, 1100)
    pace.requestFrame(0)
    pace.requestFrame(0)
    pace.requestFrame(40)
    clock.advance(30_000)
    assert.deepEqual(drawnAt, [0, 0, 21_050])
  })

  test('unused bytes are saved for one second at most', () => {
    const { clock, drawnAt, pace } = startDrawing({ bytesPerSecond: 100 }, 150)
    clock.advance(3_600_000)
    drawnAt.length = 0
    pace.requestFrame(40)
    clock.advance(40)
    pace.requestFrame(40)
    clock.advance(10_000)
    assert.deepEqual(drawnAt, [3_600_040, 3_600_590])
  })
})

test('while the output is blocked, only results of keys are drawn', () => {
  const { clock, output, drawnAt, pace, requestFrames } = startDrawing({})
  output.writableNeedDrain = true
  requestFrames(60_000)
  pace.requestFrame(0)
  assert.deepEqual(drawnAt, [60_000])
  pace.requestFrame(40)
  output.writableNeedDrain = false
  clock.advance(1000)
  assert.deepEqual(drawnAt, [60_000, 60_040])
})

test('nothing is drawn after a stop', () => {
  const { clock, drawnAt, pace } = startDrawing({})
  pace.requestFrame(40)
  pace.stop()
  clock.advance(1000)
  assert.deepEqual(drawnAt, [])
})
