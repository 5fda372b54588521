import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { mkdirSync, renameSync, writeFileSync } from 'node:fs'
import { basename } from 'node:path'
import { test } from 'node:test'
import { constants, deflateRawSync, gzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { SECOND_MS } from '../../source/basics/time-units.ts'
import type { RecordedLine, RecordedState } from '../../source/recording/line.ts'
import { applyPatch } from '../../source/recording/patch.ts'
import { readRecording } from '../../source/recording/read-recording.ts'
import { EMPTY_RECORDED_STATE } from '../../source/recording/record-state.ts'
import { lockRecording } from '../../source/recording/recording-lock.ts'
import { apiNode, NOW } from '../helpers/builders/api.ts'
import { folderWith, fullLine, headerLine, openRecording, readingFacts, textOf } from '../helpers/builders/recording.ts'
import { seeded } from '../helpers/properties.ts'
import { assertClearSentence, damagedBytes } from '../helpers/texts/damaged-input.ts'
import { replacePart } from './replace-part.ts'

const w1 = apiNode({ name: 'w1' })
const state: RecordedState = { ...EMPTY_RECORDED_STATE, nodes: { [w1.ID]: w1 } }

/** A line of each kind. */
const LINES: readonly RecordedLine[] = [
  headerLine(),
  fullLine(state),
  { kind: 'link', at: NOW, link: { kind: 'live' }, host: 'm1' },
  {
    kind: 'difference',
    at: NOW + SECOND_MS,
    patch: { set: { nodes: { set: { [w1.ID]: { set: { Status: { is: { State: 'down' } } } } } } } },
    reading: readingFacts,
  },
  {
    kind: 'told',
    at: NOW + SECOND_MS,
    entries: [
      {
        at: NOW,
        kind: 'happening',
        happening: { kind: 'node-state-changed', at: NOW, node: 'w1', from: 'ready', to: 'down', message: 'gone' },
      },
      {
        at: NOW,
        kind: 'operation',
        operation: { kind: 'label-node', nodeId: w1.ID, name: 'w1', set: { a: 'b' }, unset: ['c'] },
        result: {
          kind: 'converged',
          detail: { kind: 'labels-changed' },
          afterMs: 1200,
          portPlaces: [{ service: 'agent', ports: [443], node: 'w1', hasMoved: true }],
        },
        command: 'docker node update --label-add a=b w1',
      },
      { at: NOW, kind: 'no-answer', host: 'm1', problem: { kind: 'refused', address: 'm1:2375' }, isSimulated: false },
      { at: NOW, kind: 'answers-again', afterMs: 900 },
      { at: NOW, kind: 'recording-stopped', text: 'The cast has stopped' },
      { at: NOW, kind: 'memory-short', text: 'Memory is short: history before 12:05 was let go' },
    ],
  },
  { kind: 'difference', at: NOW + 2 * SECOND_MS, patch: { set: { networks: { is: {} } } }, reading: null },
  {
    kind: 'link',
    at: NOW + 3 * SECOND_MS,
    link: {
      kind: 'no-leader',
      phase: 'no-quorum',
      since: NOW,
      problem: { kind: 'no-leader', how: 'timeout', detail: 'deadline' },
    },
    host: 'm1',
  },
]

const TEXT = textOf(LINES)

test('a segment that is renamed while older ones are read is read, too', async context => {
  const segments = [1, 2, 3].map(run => textOf([headerLine({ begunAt: run }), fullLine(state)]))
  const path = folderWith(context, { 'a.2': segments[0] ?? '', 'a.1': segments[1] ?? '', a: segments[2] ?? '' })
  const runs: number[] = []
  await readRecording(path('a'), line => {
    if (line.kind !== 'header') return
    runs.push(line.begunAt)
    if (runs.length > 1) return
    for (const [from, to] of [
      ['a.2', 'a.3'],
      ['a.1', 'a.2'],
      ['a', 'a.1'],
    ] as const)
      renameSync(path(from), path(to))
    writeFileSync(path('a'), textOf([headerLine({ begunAt: 4 }), fullLine(state)]))
  })
  assert.deepEqual(runs, [1, 2, 3])
})

test('a file is read as it was written, compressed or not, whatever its name is', async context => {
  const path = folderWith(context, { plain: TEXT, packed: gzipSync(TEXT) })
  for (const name of ['plain', 'packed']) {
    assert.deepEqual(await openRecording(path(name)), { ok: true, lines: LINES, notices: [] })
  }
})

test('recordings that other programs have saved again are read completely', async context => {
  const windows = TEXT.replaceAll('\n', '\r\n')
  const saved: Readonly<Record<string, Buffer>> = {
    'with a byte-order mark': Buffer.from(`\ufeff${TEXT}`),
    'two joined files with marks': Buffer.from(`\ufeff${TEXT}\ufeff${TEXT}`),
    'with blank lines': Buffer.from(`\n  \n${TEXT}\n\n`),
    'with CRLF': Buffer.from(windows),
  }
  const path = folderWith(context, saved)
  for (const name of Object.keys(saved)) {
    const lines = name.startsWith('two') ? [...LINES, ...LINES] : LINES
    assert.deepEqual(await openRecording(path(name)), { ok: true, lines, notices: [] }, name)
  }
})

test('the first line that is not UTF-8 is named', async context => {
  const named = textOf([headerLine(), fullLine(state), { kind: 'link', at: NOW, link: { kind: 'live' }, host: 'é' }])
  const path = folderWith(context, { latin1: Buffer.from(named, 'latin1') })
  const opened = await openRecording(path('latin1'))
  assert.ok(opened.ok)
  assert.deepEqual(opened.notices, [
    `${path('latin1')}:3: some characters are lost, because this line is not UTF-8 text; save the file as UTF-8`,
  ])
})

test('segments are read from the oldest on, even if one between them is missing', async context => {
  const segment = (tool: string) => textOf([headerLine({ tool }), fullLine(state)])
  const path = folderWith(context, {
    'night.jsonl': segment('4'),
    'night.jsonl.1': segment('3'),
    'night.jsonl.3': gzipSync(segment('2')),
    'night.jsonl.4': segment('1'),
    'night.jsonl.old': 'not of it',
    'night.jsonl.1127': segment('a copy'),
  })
  const opened = await openRecording(path('night.jsonl'))
  assert.ok(opened.ok)
  const tools = opened.lines.flatMap(line => (line.kind === 'header' ? [line.tool] : []))
  assert.deepEqual(tools, ['1', '2', '3', '4'])
})

test('a recording without a current segment is read: its process was killed while it renamed the segments', async context => {
  const path = folderWith(context, { 'night.jsonl.1': TEXT })
  assert.deepEqual(await openRecording(path('night.jsonl')), { ok: true, lines: LINES, notices: [] })
})

test('all gzip members are read: each run that continued the recording has written one', async context => {
  const path = folderWith(context, { packed: Buffer.concat([gzipSync(TEXT), gzipSync(TEXT)]) })
  const opened = await openRecording(path('packed'))
  assert.deepEqual(opened.ok && opened.lines, [...LINES, ...LINES])
})

test('an incomplete last line is skipped with a notice', async context => {
  const path = folderWith(context, { torn: TEXT.slice(0, -7), zeros: TEXT + '\0'.repeat(4096) })
  const torn = await openRecording(path('torn'))
  assert.deepEqual(torn, {
    ok: true,
    lines: LINES.slice(0, -1),
    notices: [`${path('torn')}: skipped the last line, which is incomplete`],
  })
  const zeros = await openRecording(path('zeros'))
  assert.ok(zeros.ok && zeros.lines.length === LINES.length && zeros.notices.length === 1)
})

test('a complete last line needs no line end', async context => {
  const path = folderWith(context, { whole: TEXT.slice(0, -1) })
  assert.deepEqual(await openRecording(path('whole')), { ok: true, lines: LINES, notices: [] })
})

test('kinds of a later version are skipped with a notice', async context => {
  const strange = [
    { kind: 'weather', at: NOW, is: 'fine' },
    {
      kind: 'told',
      at: NOW,
      entries: [
        { at: NOW, kind: 'tea-drunk', cups: 2 },
        { at: NOW, kind: 'quorum-lost' },
      ],
    },
    { kind: 'told', at: NOW, entries: [{ at: NOW, kind: 'happening', happening: { kind: 'node-sang', at: NOW } }] },
    { kind: 'link', at: NOW, link: { kind: 'dreaming' }, host: 'm1' },
  ]
  const path = folderWith(context, { later: TEXT + textOf(strange) })
  const opened = await openRecording(path('later'))
  assert.deepEqual(opened.ok && opened.lines.slice(LINES.length), [
    { kind: 'told', at: NOW, entries: [{ at: NOW, kind: 'quorum-lost' }] },
    { kind: 'told', at: NOW, entries: [] },
  ])
  assert.deepEqual(opened.ok && opened.notices, [
    `Skipped 4 lines that a newer version of swarmtop wrote: update swarmtop to read all of ${path('later')}`,
  ])
})

test('all segments share one notice about the kinds of a later version', async context => {
  const text = TEXT + textOf([{ kind: 'weather', at: NOW }])
  const opened = await openRecording(folderWith(context, { later: text, 'later.1': text })('later'))
  assert.match(opened.ok ? opened.notices.join('\n') : '', /^Skipped 2 lines that a newer version [^\n]*$/)
})

const DAMAGED_LINES: readonly (readonly [line: string, reason: string])[] = [
  ['{"kind": "tol', 'it is not JSON'],
  ['[]', 'it has no kind'],
  ['{"kind": 5}', 'it has no kind'],
  ['{"kind":"link","at":"now","link":{"kind":"live"},"host":""}', 'its time is invalid'],
  ['{"kind":"link","at":1e300,"link":{"kind":"live"},"host":""}', 'its time is invalid'],
  ['{"kind":"link","at":1,"link":{"kind":"late"},"host":""}', 'link.since is invalid'],
  ['{"kind":"told","at":1,"entries":{}}', 'its entries are not a list'],
  ['{"kind":"told","at":1,"entries":[{"kind":"leader-lost"}]}', 'entries.at is invalid'],
  [JSON.stringify({ ...fullLine(state), state: 5 }), 'its state is invalid'],
  [JSON.stringify(fullLine({ ...state, tasks: undefined as never })), 'its state has no valid tasks'],
  [JSON.stringify(fullLine({ ...state, nodes: { a: 5 as never } })), 'its state has no valid nodes'],
  ['{"kind":"difference","at":1,"patch":{"is":5},"reading":null}', 'its patch is invalid'],
  ['{"kind":"difference","at":1,"patch":{"set":{"x":5}},"reading":null}', 'its patch is invalid'],
  ['{"kind":"difference","at":1,"patch":{"set":{"nodes":{"is":null}}},"reading":null}', 'its patch has invalid nodes'],
  [
    '{"kind":"difference","at":1,"patch":{"set":{"tasks":{"set":{"a":{"is":1}}}}},"reading":null}',
    'its patch has invalid tasks',
  ],
  ['{"kind":"difference","at":1,"patch":{"gone":["info"]},"reading":null}', 'its patch removes info'],
  [
    `{"kind":"difference","at":1,"patch":{"set":{"x":{"is":${'['.repeat(5000)}${']'.repeat(5000)}}}},"reading":null}`,
    'it is nested too deeply',
  ],
  [
    `{"kind":"difference","at":1,"patch":${'{"set":{"a":'.repeat(5000)}{"is":1}${'}}'.repeat(5000)},"reading":null}`,
    'it is nested too deeply',
  ],
]

test('a damaged line is skipped, with its number in a notice', async context => {
  const path = folderWith(context)
  for (const [line, reason] of DAMAGED_LINES) {
    writeFileSync(path('wrong'), `${TEXT}${line}\n${TEXT}`)
    assert.deepEqual(await openRecording(path('wrong')), {
      ok: true,
      lines: [...LINES, ...LINES],
      notices: [`${path('wrong')}:${LINES.length + 1}: skipped this damaged line: ${reason}`],
    })
  }
})

test('after a damaged state or patch, dependent lines are skipped up to the next header; other damaged lines are skipped alone', async context => {
  const path = folderWith(context)
  const readWithout = async (kind: RecordedLine['kind']) => {
    const rest = [headerLine(), fullLine(state), ...LINES.slice(3)]
    const at = LINES.findIndex(line => line.kind === kind)
    const lines: readonly object[] = LINES.with(at, { kind, at: 'never' } as never)
    writeFileSync(path('wrong'), textOf([...lines, fullLine(state), ...rest]))
    const opened = await openRecording(path('wrong'))
    assert.ok(opened.ok && opened.notices.length === 1)
    assert.deepEqual(opened.lines.slice(-6), rest)
    return opened.lines.slice(0, -6).map(line => line.kind)
  }
  assert.deepEqual(await readWithout('full'), ['header', 'link', 'told', 'link'])
  assert.deepEqual(await readWithout('difference'), ['header', 'full', 'link', 'told', 'link'])
  assert.deepEqual(await readWithout('told'), ['header', 'full', 'link', 'difference', 'difference', 'link', 'full'])
  assert.deepEqual(await readWithout('link'), ['header', 'full', 'difference', 'told', 'difference', 'link', 'full'])
})

test('each header must be followed by a state before the first patch', async context => {
  const path = folderWith(context, { without: textOf([...LINES, headerLine(), ...LINES.slice(3)]) })
  const reason = 'there is no full state before it'
  assert.deepEqual(await openRecording(path('without')), {
    ok: true,
    lines: [...LINES, headerLine(), ...LINES.slice(3).filter(({ kind }) => kind !== 'difference')],
    notices: [`${path('without')}:9: skipped this damaged line and 1 more: ${reason}`],
  })
})

test('if any byte is damaged, the rest is read, with at most one notice', async context => {
  const path = folderWith(context)
  const bytes = Buffer.from(TEXT)
  const headerLength = TEXT.indexOf('\n') + 1
  await fc.assert(
    fc.property(fc.integer({ min: headerLength, max: bytes.length - 1 }), fc.nat(255), async (at, byte) => {
      writeFileSync(path('damaged'), Buffer.concat([bytes.with(at, byte), bytes, bytes]))
      const opened = await openRecording(path('damaged'))
      // A damaged kind also looks like one of a newer version.
      assert.ok(opened.ok && opened.notices.filter(text => !text.includes('newer version')).length <= 1)
      const before = TEXT.slice(0, at).split('\n').length - 1
      assert.deepEqual(opened.lines.slice(0, before), LINES.slice(0, before))
      assert.deepEqual(opened.lines.slice(-LINES.length), LINES)
    }),
    seeded(),
  )
})

test('a later format is refused, with the version that wrote it', async context => {
  const path = folderWith(context, { later: textOf([headerLine({ format: 2, tool: '9.9.9' }), { kind: 'soup' }]) })
  assert.deepEqual(await openRecording(path('later')), {
    ok: false,
    text: `${path('later')} has recording format 2, but this swarmtop reads up to format 1: open it with swarmtop 9.9.9`,
  })
})

test('files that are not recordings are refused', async context => {
  const path = folderWith(context, {
    empty: '',
    text: 'Dear diary,\n',
    json: '{"nodes": []}\n',
    long: 'x'.repeat(1_000_000),
    binary: new Uint8Array(100_000).map((_, index) => (index * 7919) % 251),
    packed: gzipSync('Dear diary,\n'),
    unmarked: Buffer.from(TEXT, 'utf16le'),
    utf16: Buffer.from(`\ufeff${TEXT}`, 'utf16le'),
    scrap: new Uint8Array([0x1f, 0x8b, 1, 2, 3]),
  })
  mkdirSync(path('folder'))
  const readError = async (name: string) => {
    const opened = await openRecording(path(name))
    assert.ok(!opened.ok)
    return opened.text.replace(path(name), basename(path(name)))
  }
  const notRecording = "is not a recording: it doesn't start like a file written by --record"
  assert.equal(await readError('missing'), "Can't read missing: no such file")
  assert.equal(await readError('folder'), "Can't read folder: it is a folder")
  assert.equal(await readError('empty'), 'empty is not a recording yet: it has no data')
  assert.equal(await readError('scrap'), 'scrap is not a recording yet: it has no data')
  for (const name of ['text', 'json', 'long', 'packed']) assert.equal(await readError(name), `${name} ${notRecording}`)
  for (const name of ['binary', 'utf16', 'unmarked'])
    assert.equal(await readError(name), `${name} is not a recording, or it is not UTF-8 text; save the file as UTF-8`)
})

test('a segment without a header is skipped with a notice', async context => {
  for (const [recording, other] of [
    ['night.jsonl', 'night.jsonl.1'],
    ['night.jsonl.1', 'night.jsonl'],
  ] as const) {
    const path = folderWith(context, { [recording]: TEXT, [other]: `?${TEXT}` })
    assert.deepEqual(await openRecording(path('night.jsonl')), {
      ok: true,
      lines: LINES,
      notices: [`${path(other)} is not a recording: it doesn't start like a file written by --record`],
    })
  }
})

test('a file that is cut off anywhere is read up to there', async context => {
  const path = folderWith(context)
  const packed = gzipSync(TEXT)
  for (let length = 0; length < TEXT.length; length += 31) {
    writeFileSync(path('plain'), TEXT.slice(0, length))
    const opened = await openRecording(path('plain'))
    if (!opened.ok) assert.match(opened.text, /is not a recording/)
    else {
      const whole = TEXT.split('\n').filter(
        (line, index) => line !== '' && TEXT.slice(0, length).split('\n')[index] === line,
      )
      assert.equal(opened.lines.length, whole.length)
      assert.deepEqual(opened.lines, LINES.slice(0, whole.length))
    }
  }
  for (let length = 0; length < packed.length; length += 5) {
    writeFileSync(path('packed'), packed.subarray(0, length))
    const opened = await openRecording(path('packed'))
    if (!opened.ok) assert.match(opened.text, /is not a recording/)
    else {
      assert.deepEqual(opened.lines, LINES.slice(0, opened.lines.length))
      assert.deepEqual(opened.notices, [`${path('packed')} is cut off: only the part before the cut was read`])
    }
  }
  const almost = await openRecording(path('packed'))
  assert.ok(almost.ok && almost.lines.length === LINES.length)
})

/** Compresses a text like a process that is killed at the end. `ends`: where each line ends in the compressed data. */
function compressUntilKilled(text: string): { readonly packed: Buffer; readonly ends: readonly number[] } {
  const member = gzipSync(text)
  const blocks = text.split(/(?<=\n)/).map(line => deflateRawSync(line, { finishFlush: constants.Z_SYNC_FLUSH }))
  const start = member.subarray(0, 10)
  const ends = blocks.map((_, index) => start.length + Buffer.concat(blocks.slice(0, index + 1)).length)
  return { packed: Buffer.concat([start, ...blocks]), ends }
}

test('a compressed recording that is still running is not cut off', async context => {
  const path = folderWith(context)
  writeFileSync(path('night.gz'), compressUntilKilled(TEXT).packed)
  const locked = await lockRecording(path('night.gz'))
  assert.ok(locked.ok)
  const running = await openRecording(path('night.gz'))
  await locked.lock.release()
  assert.deepEqual(running, { ok: true, lines: LINES, notices: [] })
})

test('a compressed file that is damaged after any line is read up to there', async context => {
  const path = folderWith(context)
  const { packed, ends } = compressUntilKilled(TEXT)
  const broken = { zeros: Buffer.alloc(20_000), noise: Buffer.alloc(20_000, 0xff) }
  for (const [index, end] of ends.entries()) {
    for (const [name, tail] of Object.entries(broken)) {
      writeFileSync(path(name), Buffer.concat([packed.subarray(0, end), tail]))
      assert.deepEqual(await openRecording(path(name)), {
        ok: true,
        lines: LINES.slice(0, index + 1),
        notices: [`${path(name)} is cut off: only the part before the cut was read`],
      })
    }
  }
})

test('wrong text from a damaged compressed line is not read as a line', async context => {
  const path = folderWith(context)
  const { packed, ends } = compressUntilKilled(TEXT)
  const nonsense = deflateRawSync('{"kind":"nonse\n', { finishFlush: constants.Z_SYNC_FLUSH })
  const end = ends[2]
  writeFileSync(path('broken'), Buffer.concat([packed.subarray(0, end), nonsense, Buffer.alloc(9, 0xff)]))
  const opened = await openRecording(path('broken'))
  assert.deepEqual(opened.ok && opened.lines, LINES.slice(0, 3))
})

test('zeros between two compressed runs, as after a power cut, are reported as missing data', async context => {
  const path = folderWith(context)
  for (const zeros of [1, 4096, 400_000]) {
    writeFileSync(path('zeros'), Buffer.concat([gzipSync(TEXT), Buffer.alloc(zeros), gzipSync(TEXT)]))
    assert.deepEqual(await openRecording(path('zeros')), {
      ok: true,
      lines: LINES,
      notices: [`${path('zeros')} is cut off: only the part before the cut was read`],
    })
  }
})

test('a large compressed file is read up to the damage, too', async context => {
  const noise = Array.from({ length: 300 }, (_, at) => ({
    kind: 'difference',
    at: NOW + at,
    patch: { set: { info: { set: { [`noise-${at}`]: { is: randomBytes(1500).toString('base64') } } } } },
    reading: null,
  }))
  const { packed, ends } = compressUntilKilled(TEXT + textOf(noise))
  const path = folderWith(context)
  for (const index of [20, 200, 300]) {
    writeFileSync(path('large'), Buffer.concat([packed.subarray(0, ends[index]), Buffer.alloc(400_000, 0xff)]))
    const opened = await openRecording(path('large'))
    assert.equal(opened.ok && opened.lines.length, index + 1)
  }
})

test('any file is read or refused with a sentence, and the patches in it can be applied', async context => {
  const path = folderWith(context)
  await fc.assert(
    fc.property(damagedBytes([TEXT, gzipSync(TEXT)]), async bytes => {
      writeFileSync(path('damaged'), bytes)
      await readOrRefuse(path('damaged'))
    }),
    seeded(60),
  )
  const strangeLine = fc.tuple(fc.constantFrom(...LINES), fc.jsonValue({ maxDepth: 3 }), fc.nat())
  await fc.assert(
    fc.property(fc.array(strangeLine, { maxLength: 3 }), async strange => {
      const lines = strange.map(([line, value, number]) => replacePart(line, value, number))
      writeFileSync(path('strange'), TEXT + textOf(lines as object[]))
      await readOrRefuse(path('strange'))
    }),
    seeded(),
  )
})

async function readOrRefuse(file: string): Promise<void> {
  let now: RecordedState | null = null
  const read = await readRecording(file, line => {
    if (line.kind === 'full') now = line.state
    if (line.kind === 'difference' && now !== null) now = applyPatch(now, line.patch)
    if (now === null) return
    for (const node of Object.values(now.nodes)) assert.equal(typeof node, 'object')
  })
  for (const text of read.ok ? read.notices : [read.text]) assertClearSentence(text.replaceAll(file, 'FILE'))
}

test('a recorded command never sets a label to its mask', async context => {
  const operation = { kind: 'label-node', nodeId: w1.ID, name: 'w1', set: { pwd: '•••' }, unset: [] } as const
  const told = { kind: 'operation', at: NOW, operation, result: { kind: 'asked' } } as const
  const entries = [{ ...told, command: "docker node update --label-add 'pwd=•••' w1" }]
  const path = folderWith(context, { a: textOf([headerLine(), fullLine(state), { kind: 'told', at: NOW, entries }]) })
  const opened = await openRecording(path('a'))
  assert.ok(opened.ok)
  assert.match(JSON.stringify(opened.lines.at(-1)), /--label-add pwd=\\"\$\{MASKED:\?\}\\" w1/)
})

test('when a share of the files is skipped, reading begins at the next header', async context => {
  const segment = (begunAt: number) => textOf([headerLine({ begunAt }), fullLine(state), ...LINES.slice(2)])
  const path = folderWith(context, {
    'night.jsonl.2': segment(1),
    'night.jsonl.1': gzipSync(segment(2)),
    'night.jsonl': segment(3),
    one: segment(1),
  })
  const runsOf = async (name: string, skippedShare: number) => {
    const runs: number[] = []
    const read = await readRecording(
      path(name),
      line => {
        if (line.kind === 'header') runs.push(line.begunAt)
      },
      { skippedShare },
    )
    assert.equal(read.ok, runs.length > 0)
    return runs
  }
  assert.deepEqual(await runsOf('night.jsonl', 0.01), [2, 3])
  assert.deepEqual(await runsOf('night.jsonl', 0.55), [3])
  assert.deepEqual(await runsOf('one', 0.5), [])
})
