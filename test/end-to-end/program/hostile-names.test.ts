import assert from 'node:assert/strict'
import type { ServerResponse } from 'node:http'
import { test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import { apiManager, apiReading, apiService, apiTask, nodeIdOf, timeAgo } from '../../helpers/builders/api.ts'
import { logFrame } from '../../helpers/builders/log-frame.ts'
import { swarmtop } from '../../helpers/built-program.ts'
import { startFakeEngine } from '../../helpers/servers/fake-engine.ts'
import { allShown, type Shown } from '../../helpers/terminal/dashboard-screen.ts'

/** Sequences that set the title, clear or leave the screen, query the terminal, ring the bell or reverse the text. */
const CONTROL_SEQUENCES =
  '\u001b]0;owned\u0007\u001b[2J\u001b[?1049l\u001bc\u009b6n\u001bP+q544e\u001b\\\u202e\u2066\r\n\u0007'
const WIDE = '日本語 👩‍👩‍👧 שלום cafe\u0301'
const LONG = 'a-name-of-two-hundred-letters-'.repeat(7)
const NAME = `${CONTROL_SEQUENCES}~~~~~~~~${WIDE}${LONG}`

/** Invalid UTF-8, with a C1 control character for terminals that read single bytes. */
const INVALID_BYTES = Buffer.from([0xff, 0xc3, 0x9b, 0xed, 0xa0, 0x80, 0xf0, 0x9f])
const PLACEHOLDER = '~'.repeat(INVALID_BYTES.length)

/** Replaces each placeholder with the invalid bytes. */
function insertInvalidBytes(text: string | Buffer): Buffer {
  const bytes = Buffer.from(text)
  for (let at = bytes.indexOf(PLACEHOLDER); at >= 0; at = bytes.indexOf(PLACEHOLDER, at)) INVALID_BYTES.copy(bytes, at)
  return bytes
}

/** The sequences that the program may send: styles, cursor moves, erasing, moved lines and its terminal modes. */
const ALLOWED_SEQUENCES =
  /\u001b\[(?:[\d;]*m|\d*[ABEGJKLM]|(?:\d+;)?\d*H|\?(?:7|25|1000|1006|1049|2004|2026)[hl])|[\r\n]/g

const formatCommandKeys = (name: string) => `${Array.from(`:${name}`).join(' ')} enter`

/** The keys that open each screen, and a text on it. */
const SCREENS: readonly (readonly [keys: string, shown: Shown])[] = [
  ['2 enter', '[Tasks'],
  ['tab', '[Details]'],
  ['3 enter', '[Tasks'],
  ['tab', '[Progress]'],
  ['tab', '[Details]'],
  ['tab', '[Last change]'],
  ['4', '─ Tasks 2 ─'],
  ['w', 'Why'],
  ['3 t', '─ History of '],
  ['3 i', 'y format'],
  ['3 l', /red/],
  ['esc', '─ Services 1 ─'],
  ['5 enter', 'Networks 1'],
  ['6 v', 'swarm join --token'],
  ['7', '─ Events'],
  ['8', '─ Matrix 1 ─'],
  ['9', /0\/1 running/],
  [formatCommandKeys('networks'), '─ Networks 1 ─'],
  [formatCommandKeys('secrets'), '─ Secrets 1 ─'],
  [formatCommandKeys('configs'), '─ Configs 1 ─'],
  [formatCommandKeys('volumes'), '─ Volumes 1 ─'],
  [formatCommandKeys('ctx'), '─ Docker contexts'],
]

test('names, labels, errors and log lines do not control the terminal on any screen', async t => {
  const labels = { [NAME]: NAME, 'com.docker.stack.namespace': NAME }
  const reading = apiReading({
    nodes: [apiManager('m1', { isLeader: true, labels }), apiManager(NAME)],
    services: [
      apiService({ name: NAME, image: NAME, labels, constraints: [`node.labels.zone==${NAME}`], status: [0, 1] }),
    ],
    tasks: [
      apiTask({ service: NAME, slot: 1, node: NAME, state: 'failed', desired: 'shutdown', error: NAME, exitCode: 137 }),
      apiTask({
        service: NAME,
        slot: 1,
        state: 'pending',
        error: NAME,
        createdAgoMs: MINUTE_MS,
        stateAgoMs: SECOND_MS,
      }),
    ],
  })
  const named = {
    ID: 'x',
    Id: 'x',
    Name: NAME,
    Driver: NAME,
    Scope: 'swarm',
    Labels: labels,
    Spec: { Name: NAME, Labels: labels },
  }
  const writeLog = (_request: unknown, response: ServerResponse) => {
    response.writeHead(200)
    const time = timeAgo(SECOND_MS)
    for (const text of [NAME, `\u001b[31mred\u001b[0m ${NAME}`]) {
      const origin = { nodeId: nodeIdOf('m1'), serviceId: NAME, taskId: NAME }
      response.write(insertInvalidBytes(logFrame({ text, time, origin })))
    }
  }
  const service = reading.services[0]
  const engine = await startFakeEngine(t, {
    '/info': reading.info,
    '/version': reading.version,
    '/nodes': (_request, response) => response.end(insertInvalidBytes(JSON.stringify(reading.nodes))),
    '/services': reading.services,
    '/tasks': reading.tasks,
    '/networks': [named],
    '/secrets': [named],
    '/configs': [named],
    '/volumes': { Volumes: [{ ...named, Mountpoint: NAME }] },
    '/swarm': { ...named, JoinTokens: { Worker: NAME, Manager: NAME } },
    [`/services/${encodeURIComponent(service?.ID ?? '')}`]: { ...service, PreviousSpec: { Name: NAME } },
    [`/services/${encodeURIComponent(service?.ID ?? '')}/logs`]: writeLog,
  })
  const terminal = swarmtop(['--host', engine.endpoint.name], { columns: 120, rows: 36 }).open(t)
  await terminal.waitForScreen(/● live/)
  for (const [keys, shown] of SCREENS) {
    terminal.press(keys)
    await terminal.waitForScreen(allShown('● live', shown))
    assert.equal(terminal.title(), '', keys)
    assert.equal(terminal.isAlternateScreen(), true, keys)
    assert.equal(terminal.isCursorVisible(), false, keys)
    assert.equal(terminal.isBracketedPaste(), true, keys)
    for (const line of terminal.lines().filter(line => /^[│┃]/.test(line))) assert.match(line, /[│┃]$/, keys)
  }
  terminal.press('ctrl+c')
  assert.deepEqual(await terminal.exited, { exitCode: 0, signal: 0 })
  assert.equal(terminal.title(), '')
  const afterQuery = terminal.rawOutput().replace('\u001b[6n\u001b]11;?\u001b\\\u001b[c', '')
  assert.doesNotMatch(afterQuery.replace(ALLOWED_SEQUENCES, ''), /[\p{Cc}\p{Bidi_Control}]/u)
})
